<?php

declare(strict_types=1);

namespace App;

use Pogod\Client;

/** Does what a person would do for a node. */
final class Operator
{
    /** The job of a remote worker that was killed would otherwise wait for its time-out. */
    public static function freeJobsOfDeadWorkers(string $directory): void
    {
        $client = new Client(directory: $directory);
        $curl = 'curl -sS --unix-socket ' . escapeshellarg("$directory/.pogod/pogod-admin.sock");

        foreach (array_column(json_decode($client->status())->queues, 'queue') as $queue) {
            foreach (json_decode($client->list($queue, 'reserved'))->jobs as $job) {
                if (preg_match('~^remote/(.*?:(\d+).*)~', $job->worker, $found) && !posix_kill((int) $found[2], 0)) {
                    $body = escapeshellarg(json_encode(['worker' => $found[1]]));
                    exec("$curl --json $body http://localhost/api/v1/queues/$queue/jobs/$job->id/free");
                }
            }
        }
    }
}

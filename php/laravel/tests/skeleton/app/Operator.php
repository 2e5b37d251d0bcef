<?php

declare(strict_types=1);

namespace App;

use Pogod\Client;

/** Looks after the node of the working directory. */
final class Operator
{
    /** The job of a remote worker that was killed would otherwise wait for its time-out. */
    public static function freeJobsOf(int $pid): void
    {
        $client = new Client();
        foreach (array_column(json_decode($client->status())->queues, 'queue') as $queue) {
            foreach (json_decode($client->list($queue, 'reserved'))->jobs as $job) {
                if (preg_match("/:$pid\\b/", $job->worker)) {
                    $url = "http://localhost/api/v1/queues/$queue/jobs/$job->id/free";
                    passthru("curl -sS --unix-socket .pogod/pogod-admin.sock --json {} $url");
                }
            }
        }
    }
}

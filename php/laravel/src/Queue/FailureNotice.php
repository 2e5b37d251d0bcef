<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Support\Str;
use RuntimeException;
use Throwable;

/**
 * Calls failed() for a job that the node has failed by itself, as after its last crash.
 *
 * The node pushes a notice to the queue that failed_to names, in the commit that fails the job. Here that notice
 * becomes a Laravel job, so any worker can do it.
 *
 * @internal
 */
final class FailureNotice
{
    public static function is(mixed $payload): bool
    {
        return isset($payload['id'], $payload['queue'], $payload['reason'], $payload['failed_at']);
    }

    /** The node also sends notices of the jobs that Laravel has failed. */
    public static function isNews(array $notice): bool
    {
        return !Reason::isLaravels($notice['reason']);
    }

    public static function asJob(array $notice): string
    {
        return json_encode([
            'uuid' => (string) Str::uuid(),
            'displayName' => self::class,
            'job' => self::class . '@handle',
            'maxTries' => 3,
            'data' => $notice + ['commandName' => self::class], // which listeners expect of every job
        ], JSON_THROW_ON_ERROR);
    }

    public function handle(PogodJob $carrier, array $notice): void
    {
        $job = new PogodJob($carrier->getContainer(), $carrier->getConnectionName(), [
            'id' => null, // the node has settled it
            'job' => $notice['id'],
            'queue' => $notice['queue'],
            'payload' => LateFailure::unmarked($notice['payload'] ?? $this->largePayload($notice)),
            'attempts' => $notice['attempts'],
        ]);

        try {
            if (is_string(json_decode($job->getRawBody(), true)['job'] ?? null)) {
                rescue(fn () => event(new JobProcessing($job->getConnectionName(), $job))); // its Context and tenant
                $job->fail(Reason::toException($notice['reason'], $job));
            }
        } catch (Throwable $e) {
            report($e); // not tried again, nor kept for queue:retry: the job's batch would count it twice
        }

        $carrier->delete();
    }

    /** A notice leaves out a payload of over 2 MiB. */
    private function largePayload(array $notice): string
    {
        foreach (Node::jobs($notice['queue'], 'failed') as $job) {
            if ($job['id'] === $notice['id']) {
                return $job['payload'];
            }
        }

        throw new RuntimeException("Job {$notice['id']} was removed before its failed() could be called.");
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Events\JobProcessing;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Reason;
use RuntimeException;

/**
 * Tells of a job that the node has failed by itself, as after its last crash, and whose failed() is still to be called.
 *
 * Each push asks for it. The node pushes it in the commit that fails the job: to the job's own queue, or to the one
 * that failed_to names.
 *
 * @internal
 */
final class FailureNotice
{
    public static function is(mixed $payload): bool
    {
        return isset($payload['id'], $payload['queue'], $payload['reason'], $payload['failed_at']);
    }

    /** The queue of failed_to also hears of the jobs that Laravel has failed. */
    public static function isNews(array $notice): bool
    {
        return !Reason::isLaravels($notice['reason']);
    }

    /** The job that a notice tells of. Null if Laravel has called its failed() already, or it is not Laravel's. */
    public static function jobOf(PogodJob $carrier, array $notice): ?NoticedJob
    {
        if (!self::isNews($notice)) {
            return null;
        }

        $payload = LateFailure::unmarked($notice['payload'] ?? self::largePayload($notice));
        if (!is_string(json_decode($payload, true)['job'] ?? null)) {
            return null;
        }

        return new NoticedJob($carrier, ['payload' => $payload] + $notice);
    }

    /** Stored jobs name this method, and have a notice as their data. */
    public function handle(PogodJob $carrier, array $notice): void
    {
        if ($job = self::jobOf($carrier, $notice)) {
            rescue(fn () => event(new JobProcessing($job->getConnectionName(), $job))); // its Context and tenant
            rescue($job->fail(...));
        }

        $carrier->delete();
    }

    /** A notice leaves out a payload of over 2 MiB. */
    private static function largePayload(array $notice): string
    {
        $answer = Node::gateway()->job($notice['queue'], $notice['id']);
        $job = $answer->lacksJob() ? null : Node::expect("read job {$notice['id']}", $answer);
        if ($job !== null && $job['id'] === $notice['id']) {
            return $job['payload'];
        }

        report(new RuntimeException("Job {$notice['id']} was removed before its failed() could be called."));

        return '';
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Support\Facades\Cache;
use Pogod\Attempts\Delivery;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Options;
use Pogod\Laravel\Payload\Reason;
use Pogod\Laravel\PogodException;
use Pogod\Pushes\Push;
use Throwable;

/**
 * Records the failure of a job that has released or deleted itself, and so has no delivery left to fail.
 *
 * A copy of the job carries the reason to the head of its queue. The worker that gets it fails it without running it.
 *
 * @internal
 */
final class LateFailure
{
    private const KEY = 'pogodFailure';

    private const PRIORITY = 9;

    /** Ends the copy, and hides what to run from a worker whose package does not know such copies. */
    private const END = ',"job":null}';

    /** Seconds for which a released job's next failure looks for the record of this one. */
    private const REMEMBER_FOR = 7 * 24 * 3600;

    /** @throws PogodException if the queue does not take the copy */
    private static function record(PogodJob $job, string $reason): void
    {
        $payload = trim($job->getRawBody());
        $copy = self::mark($reason) . substr($payload, 1, -1) . self::END;
        $options = ['priority' => self::PRIORITY, 'group' => $job->group()] + Options::of($payload);
        $answer = Node::sender()->pushPastBlock(new Push($job->getQueue(), $copy, $options));

        Node::expect("record the failure of job {$job->getJobId()}", $answer);

        if ($job->isReleased()) {
            Cache::getStore()->put(self::KEY . ":{$job->uuid()}", true, self::REMEMBER_FOR);
        }
    }

    /** If the queue is full, or the node is gone, the record goes where those of other connections are. */
    public static function recordAnywhere(PogodJob $job, Throwable $e): void
    {
        $failer = $job->getContainer()->make('queue.failer');

        try {
            self::record($job, Reason::of($e));
        } catch (PogodException $refusal) {
            report($refusal);
            if ($failer instanceof FailedJobs) {
                $failer->logWithOthers($job, $e);
            }
        }
    }

    /**
     * A job that was released before it failed comes again, and mostly fails again. Laravel's table takes a UUID once,
     * so queue:retry runs the job once. The cache spares other failures the search; its store raises no events.
     */
    public static function isRecorded(PogodJob $job): bool
    {
        if ($job->attempts() === 1 || $job->uuid() === null || !Cache::getStore()->get(self::KEY . ":{$job->uuid()}")) {
            return false;
        }

        // The copy may still be on its way. It passes the states in this order, and waits at the head of the queue.
        foreach (['ready', 'reserved'] as $state) {
            foreach (Node::jobs($job->getQueue(), $state) as $other) {
                if ($state === 'ready' && $other['priority'] < self::PRIORITY) {
                    break;
                }

                $isRecord = self::reasonIn($other['payload']) !== null;
                $uuid = $isRecord ? json_decode($other['payload'], true)['uuid'] ?? null : null;
                if ($uuid === $job->uuid() && $other['id'] !== $job->getJobId()) {
                    return true;
                }
            }
        }

        $failed = FailedIndex::find((string) $job->uuid(), $job->getQueue());

        return $failed !== null && $failed['id'] !== $job->getJobId();
    }

    /** The reason to fail a delivery with. Null for any other job, and for a copy that `pogod queue retry` sent. */
    public static function reasonOf(Delivery $delivery): ?string
    {
        return $delivery->isRetried ? null : self::reasonIn($delivery->payload);
    }

    /** The payload as the job had it. */
    public static function unmarked(string $payload): string
    {
        $reason = self::reasonIn($payload);
        if ($reason === null) {
            return $payload;
        }

        return '{' . substr($payload, strlen(self::mark($reason)), -strlen(self::END)) . '}';
    }

    private static function reasonIn(string $payload): ?string
    {
        $reason = str_starts_with($payload, '{"' . self::KEY . '":') ? json_decode($payload, true)[self::KEY] ?? 0 : 0;

        return is_string($reason) ? $reason : null;
    }

    /** The beginning of a JSON object. The rest of the payload follows byte for byte. */
    private static function mark(string $reason): string
    {
        return '{"' . self::KEY . '":' . json_encode($reason, JSON_THROW_ON_ERROR) . ',';
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Node;

use Pogod\Answers\Answer;
use Pogod\Answers\Clock;
use Pogod\Attempts\TrueState;
use Pogod\Attempts\Value;
use Pogod\Handle;
use Pogod\Http\Api;
use Pogod\JobStatus;
use Pogod\Progress;
use Pogod\Remote\OpenAttempts;
use Throwable;
use ValueError;

/**
 * Asks the node for a job by its handle.
 *
 * @internal
 */
final class Handles
{
    private const MOST_SECONDS = 3600;

    /** Seconds for which one request waits. A remote job's tries are not much longer. */
    private const LONGEST_REQUEST = 5.0;

    /** Seconds for a request, on top of its wait. */
    private const TIME_TO_ANSWER = 5.0;

    /** Seconds between two requests. A busy node answers without a wait. */
    private const PAUSE = 0.2;

    /** @param class-string<Throwable> $exception is thrown if no node can tell */
    public function __construct(private readonly Gateway $node, private readonly string $exception)
    {
    }

    /** A wait outlasts an outage that ends in time. */
    public function status(string $handle, float $wait): JobStatus
    {
        if (!($wait >= 0 && $wait <= self::MOST_SECONDS)) {
            throw new ValueError('the wait must be from 0 to 3,600 seconds');
        }
        if (!Handle::isValid($handle)) {
            return new JobStatus();
        }

        // The first request of a page must be answered at once, or its kept connection counts as dead.
        $end = Clock::now() + $wait;
        $answer = $this->ask($handle, 0.0);
        for ($next = 0.0; !self::isFinal($answer) && Clock::now() < $end;) {
            usleep((int) (1e6 * max(0.0, min($next, $end) - Clock::now())));
            $next = Clock::now() + self::PAUSE;
            $answer = $this->ask($handle, max(0.0, min($end - Clock::now(), self::LONGEST_REQUEST)));
        }

        return self::statusOf($answer->expect('tell of the job', $this->exception));
    }

    private function ask(string $handle, float $wait): Answer
    {
        $api = $this->node->http(self::TIME_TO_ANSWER);
        $path = sprintf('handles/%s?wait=%.3F', Api::segment($handle), $wait);

        return $api->forJob(OpenAttempts::runningAt($api))->read($path, 'state', $wait);
    }

    private static function isFinal(Answer $answer): bool
    {
        return $answer->isAccepted() ? isset($answer->fields['ended_at']) : !$answer->isWorthRepeating();
    }

    /** @param array<string, mixed> $said */
    private static function statusOf(array $said): JobStatus
    {
        $progress = $said['progress'] ?? null;
        $children = $said['children'] ?? null;
        $true = TrueState::in($said['result'] ?? '');
        $isShown = $true === null || $true->state === 'stopped'; // else another job has its place

        return new JobStatus(
            $true->state ?? $said['state'],
            $progress ? new Progress($progress['done'], $progress['total'] ?? null, $progress['message'] ?? '') : null,
            $true ? null : Value::decode($said['result'] ?? 'null'),
            $said['state'] === 'failed' ? $said['reason'] ?? '' : $true?->error,
            $said['attempts'],
            $isShown ? $said['queue'] ?? null : null,
            $isShown ? $said['id'] ?? null : null,
            $children ? new Progress($children['completed'], $children['total']) : null,
        );
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Pogod\Answers\Limits;
use Throwable;
use ValueError;

/**
 * The tries of one step. Each failure is kept as a step, and each back-off is a sleep: see Record.
 *
 * @internal
 */
final class Tries
{
    private const MOST = 100;

    /** @var non-empty-list<int|float> */
    private readonly array $backoff;

    /** @param int|float|array<int|float> $backoff */
    public function __construct(
        private readonly StepRunner $passage,
        private readonly string $step,
        private readonly int $count,
        int|float|array $backoff,
    ) {
        if ($count < 1 || $count > self::MOST) {
            throw new ValueError("step \"$step\": it may have 1 to " . self::MOST . ' tries');
        }

        $this->backoff = array_values((array) $backoff) ?: [0];
        foreach ($this->backoff as $seconds) {
            if (!is_numeric($seconds) || !($seconds >= 0 && $seconds <= Limits::MOST_SECONDS)) {
                throw new ValueError("step \"$step\": its back-off must be seconds, from 0 to ten years");
            }
        }
    }

    /** See Steps::tryStep(). */
    public function run(callable $work, ?callable $when): mixed
    {
        $thrown = null; // only the work's own exceptions count, and no refusal of the step
        $noted = static function () use ($work, &$thrown): mixed {
            try {
                return $work();
            } catch (Throwable $e) {
                throw $thrown = $e;
            }
        };

        for ($try = 1; !$this->passage->hasFinished($this->step); $try++) {
            if (!$this->passage->hasFinished($this->recordOf($try))) {
                try {
                    return $this->passage->step($this->step, $noted);
                } catch (Throwable $e) {
                    if ($e !== $thrown || $this->passage->endsAttempt($e) || ($when && !$when($e))) {
                        throw $e;
                    }
                }
            }
            $this->backOff($try, $thrown);
        }

        return $this->passage->step($this->step, $work);
    }

    /**
     * Returns only if the next try is due. The record says whether there is one, so a deployment with other tries
     * changes nothing for a job that has gone on.
     *
     * @param Throwable|null $e null if this try has failed in an earlier attempt
     */
    private function backOff(int $try, ?Throwable $e): void
    {
        $record = $this->recordOf($try);
        // @mago-expect analysis:possibly-null-argument without an exception, the record is kept already
        $encode = fn (): string => FailedTry::encode($e, isTriedAgain: $try < $this->count);
        $keep = fn (): string => $this->passage->journal->step($record, $encode);
        $failure = FailedTry::decode($this->passage->pass('step', $record, $keep));

        // A record of 0.6 does not say it, but is followed by its back-off.
        $sleep = Record::ofBackOff($this->step, $try, $this->passage->journal->jobId());
        if (!$failure->isTriedAgain && !$this->passage->journal->hasEnded('sleep', $sleep)) {
            $this->passage->giveUp(new StepFailed($this->step, $failure->error(), $e ?? $failure->exception()));
        }

        $this->passage->sleep($sleep, (float) $this->backoff[min($try, count($this->backoff)) - 1]);
    }

    private function recordOf(int $try): string
    {
        return Record::ofTry($this->step, $try, $this->passage->journal->jobId());
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Pogod\Node\Limits;
use Pogod\Remote\TimedOut;
use Throwable;
use ValueError;

/**
 * The tries of one step. Each failure is kept as a step, and each back-off is a sleep. Their names have the job's id,
 * so a job that a retry has made begins to count anew.
 *
 * @internal
 */
final class Tries
{
    private const MOST = 100;
    private const MOST_ERROR_BYTES = 512;

    /** It leaves room for the rest of a record's name. */
    private const MOST_NAME_BYTES = 193;

    /** @var non-empty-list<int|float> */
    private readonly array $backoff;

    /** @param int|float|array<int|float> $backoff */
    public function __construct(
        private readonly Passage $passage,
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

    /** Whether a step only records a failure. */
    public static function isRecord(int|string $step): bool
    {
        return preg_match('/: try \d+ of job \d+-\d+ failed$/D', (string) $step) === 1;
    }

    /**
     * @param array<string, mixed> $steps by their names
     *
     * @return array<string, mixed>
     */
    public static function withoutRecords(array $steps): array
    {
        return array_filter($steps, static fn (int|string $name): bool => !self::isRecord($name), ARRAY_FILTER_USE_KEY);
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
                    if ($e !== $thrown || $this->endsAttempt($e) || ($when && !$when($e))) {
                        throw $e;
                    }
                }
            }
            $this->backOff($try, $thrown);
        }

        return $this->passage->step($this->step, $work);
    }

    private function endsAttempt(Throwable $e): bool
    {
        return $e instanceof Suspended || $e instanceof TimedOut || $this->passage->forbidsRetry($e);
    }

    /**
     * Returns only if the next try is due.
     *
     * @param Throwable|null $e null if this try has failed in an earlier attempt
     */
    private function backOff(int $try, ?Throwable $e): void
    {
        $record = $this->recordOf($try);
        // @mago-expect analysis:possibly-null-argument without an exception, the record is kept already
        $keep = fn (): string => $this->passage->journal->step($record, static fn (): string => self::describe($e));
        $error = $this->passage->pass('step', $record, $keep);
        if ($try >= $this->count) {
            $this->passage->giveUp(new StepFailed($this->step, Value::decode($error), $e));
        }

        $seconds = $this->backoff[min($try, count($this->backoff)) - 1];
        $this->passage->sleep($this->nameOf("back-off $try"), (float) $seconds);
    }

    private function recordOf(int $try): string
    {
        return $this->nameOf("try $try") . ' failed';
    }

    private function nameOf(string $what): string
    {
        return Limits::name($this->step, self::MOST_NAME_BYTES) . ": $what of job {$this->passage->journal->jobId()}";
    }

    /** The JSON of a record. */
    private static function describe(Throwable $e): string
    {
        $text = substr(get_debug_type($e) . ": {$e->getMessage()}", 0, self::MOST_ERROR_BYTES);

        // With these flags, any text can be encoded.
        // @mago-expect analysis:falsable-return-statement,invalid-return-statement
        return json_encode($text, JSON_INVALID_UTF8_SUBSTITUTE | JSON_UNESCAPED_UNICODE | JSON_UNESCAPED_SLASHES);
    }
}

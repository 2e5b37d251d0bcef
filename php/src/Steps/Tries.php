<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Pogod\Node\Limits;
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
        public readonly string $step,
        private readonly string $job,
        public readonly int $count,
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

    /** The JSON of a record. */
    public static function describe(Throwable $e): string
    {
        $text = substr(get_debug_type($e) . ": {$e->getMessage()}", 0, self::MOST_ERROR_BYTES);

        return json_encode($text, JSON_INVALID_UTF8_SUBSTITUTE | JSON_UNESCAPED_UNICODE | JSON_UNESCAPED_SLASHES);
    }

    public function recordOf(int $try): string
    {
        return Limits::name($this->step, self::MOST_NAME_BYTES) . ": try $try of job $this->job failed";
    }

    public function sleepAfter(int $try): string
    {
        return Limits::name($this->step, self::MOST_NAME_BYTES) . ": back-off $try of job $this->job";
    }

    public function secondsAfter(int $try): float
    {
        return (float) $this->backoff[min($try, count($this->backoff)) - 1];
    }
}

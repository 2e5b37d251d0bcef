<?php

declare(strict_types=1);

namespace Pogod\Attempts;

use JsonException;
use LogicException;
use Pogod\Answers\Clock;
use Pogod\Progress;
use ValueError;

/**
 * What an attempt says about itself. It checks each value, and passes it on to the lease.
 *
 * @internal
 */
final class Report
{
    private const MOST_RESULT_BYTES = 1 << 20;

    /** One long line must not push all others out of the 8 KiB that pogod keeps. */
    private const MOST_LINE_BYTES = 2 << 10;

    /** Beside its milestones, a tight loop passes on so many values in so many seconds. */
    private const BURST = 5;
    private const BURST_SECONDS = 0.025;

    /** The name of the step whose work runs. */
    private ?string $step = null;

    private ?Progress $progress = null;
    private ?Progress $passed = null;
    private float $burstEndsAt = -INF;
    private int $inBurst = 0;

    /** JSON. */
    private ?string $result = null;

    /** @param Lease|null $lease null if pogod does not run the job, as in a test */
    public function __construct(private readonly ?Lease $lease = null)
    {
    }

    public function setProgress(int|float $done, int|float|null $total, string $message): void
    {
        $this->progress = new Progress($done, $total, self::text($message));
        if (Clock::now() >= $this->burstEndsAt) {
            $this->burstEndsAt = Clock::now() + self::BURST_SECONDS;
            $this->inBurst = 0;
        }

        $this->inBurst++;
        if ($this->inBurst <= self::BURST || $this->isAtMilestone()) {
            $this->flush();
        }
    }

    /** @throws ValueError|LogicException */
    public function setResult(mixed $value): void
    {
        $this->setEncodedResult(self::encode($value));
    }

    /** @param string $json from encode() */
    public function setEncodedResult(string $json): void
    {
        if ($this->step !== null) {
            throw new LogicException("the job's result is set within the step \"$this->step\", which a later attempt "
                . 'skips: return the value from the step, and set the result after it');
        }
        $this->keepResult(TrueState::escape($json));
    }

    /** For a job with a handle that is about to be acked, although it is not done. */
    public function setTrueState(TrueState $state): void
    {
        $this->keepResult($state->encode());
    }

    public function hasResult(): bool
    {
        return $this->result !== null;
    }

    /**
     * Calls the work of a step, which must not set the result.
     *
     * @param callable(): string $work
     */
    public function duringStep(string $name, callable $work): string
    {
        $this->step = $name;
        try {
            return $work();
        } finally {
            $this->step = null;
        }
    }

    public function log(string $line): void
    {
        $line = rtrim($line, "\r\n");
        $line = strlen($line) > self::MOST_LINE_BYTES ? substr($line, 0, self::MOST_LINE_BYTES) . '…' : $line;
        $this->lease?->report(['output' => self::text($line) . "\n"], isUrgent: true);
    }

    /** Passes on the last progress. */
    public function flush(): void
    {
        if ($this->progress === $this->passed) {
            return;
        }

        $isUrgent = $this->isAtMilestone();
        $this->passed = $this->progress;
        // @mago-expect analysis:possibly-null-argument it differs from the last one, so it is set
        $this->lease?->report(['progress' => get_object_vars($this->progress)], $isUrgent);
    }

    public function progress(): ?Progress
    {
        return $this->progress;
    }

    public function result(): mixed
    {
        return Value::decode($this->result ?? 'null');
    }

    /** @throws ValueError for what cannot be a result */
    public static function encode(mixed $value): string
    {
        try {
            $json = Value::encode($value);
        } catch (JsonException $e) {
            throw new ValueError("a job's result must be fit for JSON: {$e->getMessage()}", 0, $e);
        }

        return strlen($json) <= self::MOST_RESULT_BYTES ? $json : throw new ValueError(
            "a job's result has " . strlen($json) . ' bytes as JSON, and may have 1 MiB: store it, and give its path',
        );
    }

    private function keepResult(string $json): void
    {
        $this->result = $json;

        $answer = $this->lease?->report(['result' => $json], isUrgent: false);
        if ($answer?->isAccepted() === false) {
            error_log("pogod: a job's result is not kept: $answer->message");
        }
    }

    /** After such a progress, a job may be silent for long. */
    private function isAtMilestone(): bool
    {
        $tenth = static fn (Progress $progress): int => intdiv($progress->percent() ?? 0, 10);

        // flush() has progress. If none was passed before, the messages differ.
        // @mago-expect analysis:possibly-null-property-access,possibly-null-argument(2)
        return $this->progress->message !== $this->passed?->message
            || $tenth($this->progress) !== $tenth($this->passed);
    }

    /** Replaces bytes that are not UTF-8, as in the name of a file. The text gets no longer. */
    public static function text(string $bytes): string
    {
        // With these flags, any text can be encoded.
        // @mago-expect analysis:invalid-return-statement,possibly-false-argument
        return preg_match('//u', $bytes) === 1
            ? $bytes
            : str_replace("\u{FFFD}", '?', json_decode(json_encode($bytes, JSON_INVALID_UTF8_SUBSTITUTE)));
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Pogod\Attempts\Report;
use Pogod\Attempts\Value;
use Pogod\Children\FakeFamily;
use Pogod\Children\FanOut;

/**
 * For code that runs at once, without a queue. Nothing is kept, and no time can pass.
 *
 * @internal
 */
final class InlineJournal implements Journal
{
    /** @var array<string, string> */
    private array $results = [];

    /**
     * @param string|null $whyNoWaits null lets sleeps and time-outs pass at once, as in a test
     * @param string|null $whyNoSteps null lets steps and children run, because no retry would repeat them unasked
     */
    public function __construct(
        private readonly Report $report = new Report(),
        private readonly ?string $whyNoWaits = null,
        private readonly ?string $whyNoSteps = null,
    ) {
    }

    public function step(string $name, callable $work): string
    {
        self::refuse("step \"$name\"", $this->whyNoSteps);

        return $this->results[$name] = $this->report->duringStep($name, $work);
    }

    /** The back-off of a step is skipped, so that its next try comes at once. */
    public function sleep(string $name, float $seconds): void
    {
        if ($seconds > 0 && !Record::is($name)) {
            self::refuse("sleep \"$name\"", $this->whyNoWaits);
        }
    }

    /** Without a time-out the handler expects that the signal has come, so it must not go on. */
    public function waitFor(string $name, ?float $timeout): ?string
    {
        if ($timeout === null) {
            $inTest = 'a job that runs without a queue can get no signal. In a test, fake its steps.';
            self::refuse("signal \"$name\"", $this->whyNoWaits ?? $inTest);
        }
        if ($timeout > 0) {
            self::refuse("signal \"$name\"", $this->whyNoWaits);
        }

        return null;
    }

    public function all(FanOut $fan): array
    {
        self::refuse($fan->what, $this->whyNoSteps);

        return (new FakeFamily($fan->children()))->results($fan, self::NO_JOB);
    }

    public function jobId(): string
    {
        return self::NO_JOB;
    }

    public function hasEnded(string $kind, string $name): bool
    {
        return false;
    }

    public function results(): array
    {
        return array_map(Value::decode(...), $this->results);
    }

    private static function refuse(string $what, ?string $why): void
    {
        if ($why !== null) {
            throw new NotKept("$what cannot be kept: $why");
        }
    }
}

<?php

declare(strict_types=1);

namespace App;

use Closure;
use Pogod\Steps\StepFailed;
use RuntimeException;

/** What the jobs of all three applications do. Each has a copy of this file among its classes. */
final class Story
{
    public const HOUR = 3600;

    public static function has(string $release): bool
    {
        return version_compare(file_get_contents(self::path('release')), $release, '>=');
    }

    public static function isUpgraded(): bool
    {
        return file_exists(self::path('upgraded'));
    }

    public static function path(string $file): string
    {
        return dirname(__DIR__) . "/$file";
    }

    public static function note(string $line): void
    {
        file_put_contents(self::path('noted'), "$line\n", FILE_APPEND | LOCK_EX);
    }

    public static function noteValue(string $name, mixed $value): void
    {
        self::note("$name: " . json_encode($value, JSON_UNESCAPED_UNICODE));
    }

    public static function failBeforeUpgrade(): void
    {
        self::isUpgraded() || throw new RuntimeException('not yet');
    }

    /** Has what 0.4 can do. */
    public static function takeSteps(object $steps, string $plan): void
    {
        $keep = fn (mixed $value) => $steps->step('first', function () use ($plan, $value) {
            self::note("$plan: step");

            return $value;
        });

        if ($plan === 'sleeps') {
            $kept = $keep(['to' => 'zoë', 'sum' => 1.5, 'none' => null]);
            $steps->sleep('rest', self::HOUR);
        } elseif ($plan === 'waits') {
            $kept = [$keep('stored'), $steps->waitFor('early'), $steps->waitFor('late')];
        } else {
            $kept = $keep('paid');
            self::failBeforeUpgrade();
        }
        self::noteValue($plan, $kept);
    }

    /** Has what 0.6 can do. $child makes the job of a plan, and $result takes the result of this one. */
    public static function runWorkflow(object $steps, string $plan, Closure $child, Closure $result): void
    {
        $gather = fn (string $a, string $b) => $steps->all('parts', ['a' => $child($a), 'b' => $child($b)]);

        match ($plan) {
            'gathers' => self::noteValue($plan, $gather('early', 'late')),
            'mourns' => self::noteValue($plan, $gather('kept', 'again')),
            'card' => self::giveUp($steps),
            'van' => self::tryAgain($steps),
            'reports' => $result('early'),
            default => self::beChild($steps, $plan, $result),
        };
    }

    private static function beChild(object $steps, string $plan, Closure $result): void
    {
        $plan === 'late' && $steps->sleep('rest', self::HOUR);
        $plan === 'again' && self::failBeforeUpgrade();
        self::note("$plan: runs");
        $result($plan);
    }

    /** The deployment also gives the step another try, which must not charge an order that gets an invoice. */
    private static function giveUp(object $steps): void
    {
        $charge = fn () => self::note('card: tried') ?? throw new RuntimeException('no funds');
        try {
            $steps->tryStep('card', $charge, self::isUpgraded() ? 3 : 2, 0);
        } catch (StepFailed $e) {
            $steps->sleep('grace', self::HOUR);
            self::note('card: ' . $e->getPrevious()::class . ': ' . $e->getPrevious()->getMessage());
        }
    }

    private static function tryAgain(object $steps): void
    {
        $ship = fn () => self::note('van: tried') ?? self::failBeforeUpgrade() ?? 'shipped';

        self::noteValue('van', $steps->tryStep('van', $ship, 2, self::HOUR));
    }
}

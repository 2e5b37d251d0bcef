<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Pogod\Answers\Limits;

/**
 * Names the steps and sleeps that the package keeps for itself. A name has its job's id, so a job that a retry has made
 * begins anew. The node knows these names. At a retry it drops them, or renames those that the job has acted on.
 *
 * @internal
 */
final class Record
{
    /** It leaves room for the rest of a name. */
    private const MOST_STEP_BYTES = 193;

    private const NAME = '/: (try \d+ of job \d+-\d+ failed|(back-off \d+|former children) of job \d+-\d+)$/D';

    private const TAKEN = ': signal taken after a failure';
    private const RETHROWN = ': thrown again';

    public static function ofTry(string $step, int $try, string $job): string
    {
        return self::name($step, "try $try of job $job failed");
    }

    public static function ofBackOff(string $step, int $try, string $job): string
    {
        return self::name($step, "back-off $try of job $job");
    }

    public static function ofFormerChildren(string $step, string $job): string
    {
        return self::name($step, "former children of job $job");
    }

    /**
     * Shows that the job has gone on after a failure: no node sees a handler pass a signal that has come before.
     * It has no job's id, and is an ordinary step to the node.
     */
    public static function ofTakenSignal(string $signal): string
    {
        return self::owner($signal) . self::TAKEN;
    }

    /** Revokes the record of a caught exception. It has no job's id either, so no retry keeps only that record. */
    public static function ofRethrow(string $record): string
    {
        return preg_replace('/ of job \d+-\d+ failed$/D', '', $record) . self::RETHROWN;
    }

    public static function is(int|string $name): bool
    {
        return preg_match(self::NAME, (string) $name) === 1
            || str_ends_with((string) $name, self::TAKEN)
            || self::isRethrow((string) $name);
    }

    public static function isRethrow(string $name): bool
    {
        return str_ends_with($name, self::RETHROWN);
    }

    /** A step's name as its records have it. */
    public static function owner(string $step): string
    {
        return Limits::name($step, self::MOST_STEP_BYTES);
    }

    /** The step to which a record belongs. Any other name stays as it is. */
    public static function ownerOf(string $name): string
    {
        return (string) preg_replace(self::NAME, '', $name);
    }

    /**
     * @param array<string, mixed> $steps by their names
     *
     * @return array<string, mixed> those of the handler
     */
    public static function leaveOut(array $steps): array
    {
        return array_filter($steps, static fn (int|string $name): bool => !self::is($name), ARRAY_FILTER_USE_KEY);
    }

    private static function name(string $step, string $what): string
    {
        return self::owner($step) . ": $what";
    }
}

<?php

declare(strict_types=1);

namespace Pogod;

use Pogod\Pushes\Push;
use RuntimeException;

/** Ends a call of together() of which some pushes were not accepted. All others were. Its code is the first one's. */
final class PushesFailed extends RuntimeException
{
    /** So many failures are listed at most. */
    public const MOST_LISTED = 1000;

    private const MOST_NAMED = 5;

    /**
     * @param non-empty-list<FailedPush> $failures in the order of the pushes
     * @param int                        $failed   how many pushes have failed
     * @param int                        $pushes   how many there were
     */
    public function __construct(
        public readonly array $failures,
        public readonly int $failed,
        public readonly int $pushes,
    ) {
        $named = array_map(self::describe(...), array_slice($failures, 0, self::MOST_NAMED));
        if ($failed > self::MOST_NAMED) {
            $named[] = 'and ' . ($failed - self::MOST_NAMED) . ' more';
        }

        parent::__construct("$failed of $pushes pushes failed: " . implode('; ', $named), $failures[0]->code);
    }

    private static function describe(FailedPush $failure): string
    {
        $push = new Push($failure->queue, $failure->payload, $failure->options);

        return "push $failure->index, {$push->describeRefusal($failure->code, $failure->message)}";
    }
}

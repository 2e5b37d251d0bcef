<?php

declare(strict_types=1);

namespace Pogod\Pushes;

/**
 * A running job whose unique key a push may take over. Otherwise its successor would be dropped as a duplicate of a job
 * that is about to end. The node does the same by itself for the pushes that it keeps with a step.
 *
 * A push with on_duplicate needs no help: the node lets it wait for the end of that job.
 *
 * @internal
 */
final class Succession
{
    /** Set while code runs that may push a successor. */
    public static ?self $current = null;

    public function __construct(
        private readonly string $queue,
        private readonly string $job,
        private readonly ?string $key,
    ) {
    }

    /**
     * @param array<string, mixed> $options of a push that no step holds
     *
     * @return array<string, mixed>
     */
    public static function complete(string $queue, array $options): array
    {
        $from = self::$current;
        // @mago-expect analysis:possibly-null-property-access(3) the test with ?-> has ruled out null
        $isSuccessor = $from?->key !== null && $from->queue === $queue && $from->key === ($options['unique_key'] ?? '');

        return $isSuccessor && !isset($options['on_duplicate'])
            ? $options + ['takes_key_from' => $from->job]
            : $options;
    }

    /** Calls $work, which may push a successor, and returns its result. */
    public function during(callable $work): mixed
    {
        $before = self::$current;
        self::$current = $this;
        try {
            return $work();
        } finally {
            self::$current = $before;
        }
    }
}

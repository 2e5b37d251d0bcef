<?php

declare(strict_types=1);

namespace Pogod\Check;

use Pogod\Answers\Limits;
use Pogod\Node\Gateway;
use RuntimeException;

/**
 * The queues in use, and whether workers take their jobs.
 *
 * @internal
 */
final class Queues
{
    /** @var list<string> */
    private readonly array $used;

    /** @var array<array-key, bool> see NodeSetup */
    private readonly array $unserved;

    /** @var list<string> */
    private readonly array $paused;

    /** @var list<Finding> */
    private readonly array $pausedNames;

    /** @var list<string> those with running jobs */
    private readonly array $busy;

    /** @param list<string> $own those of the application; any other that has waiting jobs is in use too */
    public function __construct(Gateway $node, NodeSetup $setup, private readonly array $own)
    {
        $all = $node->figures(null, RuntimeException::class);
        $waiting = array_filter($all, static fn (array $queue): bool => $queue['pending'] + $queue['delayed'] > 0);
        $busy = array_filter($all, static fn (array $queue): bool => $queue['reserved'] > 0);
        $names = array_unique([...$own, ...array_column($waiting, 'queue')]);

        $this->used = array_values(preg_grep(Limits::QUEUE_NAME, $names));
        $this->unserved = $setup->unserved($this->used);
        // @mago-expect analysis:invalid-property-assignment-value(2) the node names each queue
        $this->paused = array_column(array_filter($all, static fn (array $queue): bool => $queue['paused']), 'queue');
        $this->busy = array_column($busy, 'queue');
        $this->pausedNames = array_values(array_filter(array_map(self::pausedNamesOf(...), $all)));
    }

    /** Only one of the application's own will do: the worker of another might be no PHP at all. */
    public function forProbe(): ?string
    {
        $delivering = array_diff(array_intersect($this->own, $this->served()), $this->paused);

        return [...array_diff($delivering, $this->busy), ...$delivering][0] ?? null;
    }

    /** @return list<Finding> */
    public function findings(): array
    {
        $lacking = Finding::quoted(array_keys($this->unserved, false, true));
        $misnamed = Finding::quoted(array_diff($this->own, $this->used));
        $paused = Finding::quoted($this->paused);

        $findings = [];
        if ($lacking !== '') {
            $findings[] = Finding::problem(
                "No worker takes the jobs of $lacking.",
                "Start remote workers, or add to those of a [[worker]] in pogod.toml: queues = [$lacking]",
                'Only if nothing is ever to run these jobs by itself, write under [queue.NAME]: parked = true',
            );
        } elseif ($this->served() !== []) {
            $findings[] = Finding::ok('They take the jobs of ' . Finding::quoted($this->served()) . '.');
        }
        if ($misnamed !== '') {
            $findings[] = Finding::problem("Rename $misnamed: a queue's name has 1 to 128 bytes, and no space or /.");
        }
        if ($paused !== '') {
            $findings[] = Finding::note("These queues are paused, so their jobs wait: $paused.");
        }

        return [...$findings, ...$this->pausedNames];
    }

    /** @param array<string, mixed> $figures those of very many queues lack the names */
    private static function pausedNamesOf(array $figures): ?Finding
    {
        $names = Finding::quoted(array_column($figures['paused_names'] ?? [], 'name'));

        return $names === ''
            ? null
            : Finding::note("These names are paused in \"{$figures['queue']}\", so their jobs wait: $names.");
    }

    /** @return list<string> */
    private function served(): array
    {
        return array_values(array_diff($this->used, array_keys($this->unserved)));
    }
}

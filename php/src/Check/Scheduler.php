<?php

declare(strict_types=1);

namespace Pogod\Check;

use Pogod\Node\TaskReport;

/**
 * A framework's scheduler, and where it runs.
 *
 * @internal
 */
final class Scheduler
{
    /**
     * @param string       $pattern     matches the commands that run it outside pogod
     * @param list<string> $remoteNames under which it reports from there
     * @param list<string> $remedy      says how to let pogod run it
     */
    public function __construct(
        private readonly string $pattern,
        private readonly array $remoteNames,
        private readonly array $remedy,
    ) {
    }

    public function find(NodeSetup $setup, Machine $machine): Finding
    {
        $isOfNode = static fn (array $one): bool => !$one['paused']
            && !str_starts_with($one['name'], TaskReport::REMOTE);
        $isOurRemote = fn (array $one): bool => in_array($one['name'], $this->remoteNames, true);

        $ofNode = current(array_filter($setup->schedulers(), $isOfNode));
        $remote = current(array_filter($setup->schedulers(), $isOurRemote));
        $here = $machine->whatRuns($this->pattern);

        return match (true) {
            $ofNode && $here !== null => Finding::problem(
                "Tasks run twice: by the schedule \"$ofNode[name]\" of pogod, and by $here.",
                'Remove one of the two.',
            ),
            $here !== null => Finding::ok("It is run by $here."),
            $ofNode || $remote => self::known($ofNode ?: $remote),
            default => $this->nowhere($setup),
        };
    }

    /** @param array{name: string, overdue: bool} $scheduler */
    private static function known(array $scheduler): Finding
    {
        return $scheduler['overdue']
            ? Finding::problem("The schedule \"$scheduler[name]\" has overdue tasks.", '`pogod cron tasks` names them.')
            : Finding::ok("It runs as the schedule \"$scheduler[name]\".");
    }

    private function nowhere(NodeSetup $setup): Finding
    {
        $paused = array_search(true, array_column($setup->schedulers(), 'paused', 'name'), true);

        return $paused === false
            ? Finding::problem('It runs nowhere that this user can see, so no scheduled task runs.', ...$this->remedy)
            : Finding::problem("The schedule \"$paused\" is paused.", "Run `pogod cron resume $paused`.");
    }
}

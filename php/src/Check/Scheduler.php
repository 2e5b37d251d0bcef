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
     * @param string       $title      begins a sentence
     * @param string       $pattern    matches the commands that run it outside pogod
     * @param string       $remoteName under which it reports from there
     * @param list<string> $remedy     says how to run it
     */
    public function __construct(
        private readonly string $title,
        private readonly string $pattern,
        private readonly string $remoteName,
        private readonly array $remedy,
    ) {
    }

    public function find(NodeSetup $setup, Machine $machine): Finding
    {
        $all = array_column($setup->schedulers(), null, 'name');
        $isOfNode = static fn (array $one): bool => !$one['paused']
            && !str_starts_with($one['name'], TaskReport::REMOTE);
        $ofNode = current(array_filter($all, $isOfNode));
        $remote = $all[$this->remoteName] ?? null;
        $known = $ofNode ?: $remote;
        $here = $machine->whatRuns($this->pattern);

        return match (true) {
            $ofNode && $here !== null => Finding::problem(
                "$this->title runs twice: as the schedule \"$ofNode[name]\" of pogod, and by $here.",
                'Remove one of the two, unless they have different tasks.',
            ),
            $known && $known['overdue'] => Finding::problem(
                "The schedule \"$known[name]\" has overdue tasks.",
                '`pogod cron tasks` names them.',
            ),
            $ofNode && $remote && !$remote['overdue'] => Finding::note(
                "$this->title runs as the schedule \"$ofNode[name]\", and has also reported as \"$remote[name]\".",
                'If the latter still runs, tasks run twice.',
            ),
            $here !== null => Finding::ok("$this->title is run by $here."),
            $known !== null => Finding::ok("$this->title runs as the schedule \"$known[name]\"."),
            default => $this->nowhere($setup),
        };
    }

    private function nowhere(NodeSetup $setup): Finding
    {
        $paused = array_search(true, array_column($setup->schedulers(), 'paused', 'name'), true);
        if ($paused !== false) {
            return Finding::problem("The schedule \"$paused\" is paused.", "Run `pogod cron resume $paused`.");
        }

        return Finding::problem(
            "$this->title runs nowhere that this user can see.",
            "If another user's crontab, a timer or another server runs it, give pogod:check --skip=scheduler.",
            ...$this->remedy,
        );
    }
}

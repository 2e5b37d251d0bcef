<?php

declare(strict_types=1);

namespace Pogod\Move;

use Pogod\Outbox\Report;
use Symfony\Component\Console\Formatter\OutputFormatter;
use Symfony\Component\Console\Helper\Table as ConsoleTable;
use Symfony\Component\Console\Output\OutputInterface;

/**
 * Prints what a move has done.
 *
 * @internal
 */
final class MoveReport
{
    /** @var array<string, Tally> of the queues that have anything to tell */
    private readonly array $tallies;

    /** @param array<string, Tally> $tallies by queue */
    public function __construct(
        array $tallies,
        private readonly string $from,
        private readonly bool $isDryRun,
        private readonly bool $hasWatched,
    ) {
        ksort($tallies, SORT_STRING);
        $this->tallies = array_filter($tallies, static fn (Tally $tally): bool => $tally != new Tally());
    }

    /** Whether no job stays, and none has run twice. */
    public function isClean(): bool
    {
        $hasTrouble = static fn (Tally $tally): bool => $tally->staying !== [] || $tally->doubled + $tally->overdue > 0;

        return array_filter($this->tallies, $hasTrouble) === [];
    }

    /** @param 'left'|'running' $figure of all tallies */
    public function countOf(string $figure): int
    {
        // @mago-expect analysis:invalid-return-statement each figure is an int
        return array_sum(array_column($this->tallies, $figure));
    }

    public function print(OutputInterface $output): void
    {
        if ($this->tallies === []) {
            $output->writeln(self::plain("$this->from has no jobs."));

            return;
        }

        $table = (new ConsoleTable($output))->setStyle('compact');
        $table->setHeaders(['QUEUE ', $this->isDryRun ? 'WOULD MOVE ' : 'MOVED ', 'STAY ', 'RUNNING']);
        foreach ($this->tallies as $queue => $tally) {
            $staying = $tally->countStaying() + $tally->overdue;
            $table->addRow([self::plain("$queue "), $tally->moved, $staying, $tally->running]);
        }
        $table->render();

        $output->writeln(array_map(self::plain(...), ['', ...$this->remarks()]));
    }

    /** @return list<string> */
    private function remarks(): array
    {
        $lines = [];
        foreach ($this->tallies as $queue => $tally) {
            foreach ($tally->staying as $reason => ['count' => $count, 'names' => $names]) {
                $lines[] = "$count of $queue stay: $reason" . ($names ? ' (' . implode(', ', $names) . ')' : '');
            }
            if ($tally->overdue > 0) {
                $lines[] = "$tally->overdue of $queue stay: a worker has held it for too long, and may still run it. "
                    . 'Once the old workers have ended, add --force.';
            }
            if ($tally->doubled > 0) {
                $lines[] = "$tally->doubled of $queue run twice: the queue was resumed while their move was half done.";
            }
        }

        $repeat = $this->hasWatched ? 'Repeat the move.' : 'Repeat the move, or add --watch.';
        if ($left = $this->countOf('left')) {
            $lines[] = "$left still wait in $this->from. $repeat";
        }
        if ($running = $this->countOf('running')) {
            $lines[] = "$running still run in $this->from, and may wait there again. $repeat";
        }

        return match (true) {
            $this->isDryRun => [...$lines, 'This was a dry run. Nothing was changed.'],
            $lines === [] => ["No job of these queues is left in $this->from."],
            default => $lines,
        };
    }

    /** Names of queues and jobs are the application's text. */
    private static function plain(string $text): string
    {
        return OutputFormatter::escape(Report::plain($text));
    }
}

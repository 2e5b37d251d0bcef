<?php

declare(strict_types=1);

namespace Pogod\Move;

use Exception;
use InvalidArgumentException;
use Pogod\Check\Application;
use Pogod\Check\Check;
use Pogod\Check\Finding;
use Pogod\Check\Topic;
use Pogod\Outbox\Report;
use RuntimeException;
use Symfony\Component\Console\Command\Command;
use Symfony\Component\Console\Helper\ProgressBar;
use Symfony\Component\Console\Input\InputArgument;
use Symfony\Component\Console\Input\InputInterface;
use Symfony\Component\Console\Input\InputOption;
use Symfony\Component\Console\Output\ConsoleOutputInterface;
use Symfony\Component\Console\Output\OutputInterface;

/**
 * The command pogod:move, for artisan and for bin/console.
 *
 * @internal
 */
abstract class MoveCommand extends Command
{
    /** A move does not wait long for a worker that is busy. */
    private const SECONDS_FOR_PROBE = 5;

    private OutputInterface $remarks;

    private string $lastRemark = '';

    private bool $isStopping = false;

    /** @throws InvalidArgumentException if no jobs can be moved between these two */
    abstract protected function plan(string $from, string $to): MovePlan;

    /** The application, for a move into pogod. Null if it cannot be checked. */
    abstract protected function checked(string $from): Application;

    protected function configure(): void
    {
        $flag = InputOption::VALUE_NONE;
        $list = InputOption::VALUE_REQUIRED | InputOption::VALUE_IS_ARRAY;

        $this->addArgument('from', InputArgument::REQUIRED, 'The connection or transport that has the jobs');
        $this->addArgument('to', InputArgument::REQUIRED, "The one that gets them. One of the two is pogod's");
        $this->addOption('queue', null, $list, 'Move only this queue, or these with commas between them');
        $this->addOption('dry-run', null, $flag, 'Say what would be moved, and move nothing');
        $this->addOption('watch', null, $flag, 'Go on moving the jobs that come later, until Ctrl-C');
        $this->addOption('force', null, $flag, 'Also move the jobs that are in doubt, although they may run twice');
    }

    protected function execute(InputInterface $input, OutputInterface $output): int
    {
        $this->remarks = $output instanceof ConsoleOutputInterface ? $output->getErrorOutput() : $output;
        $this->isStopping = false;
        try {
            $plan = $this->plan($input->getArgument('from'), $input->getArgument('to'));
        } catch (InvalidArgumentException | RuntimeException $e) {
            $this->remark($e->getMessage());

            return $e instanceof InvalidArgumentException ? self::INVALID : self::FAILURE;
        }

        $queues = preg_split('/\s*,\s*/', trim(implode(',', $input->getOption('queue'))), flags: PREG_SPLIT_NO_EMPTY);
        $mover = new Mover($plan, $queues, $input->getOption('force'));
        $isDryRun = $input->getOption('dry-run');
        $application = $plan->goesIn ? $this->application($input->getArgument('from')) : null;
        try {
            $plan->goesIn ? $this->check($application) : $this->mentionPauses($plan, $queues);
            $isDryRun ? $mover->rehearse() : $mover->alone(fn () => $this->move($mover, $input->getOption('watch')));
        } catch (Exception $e) {
            $this->remark($e->getMessage());
            if (!$isDryRun) {
                $this->remark("The move has ended after {$mover->countMoved()} jobs. Run the same command again: it "
                    . 'finishes what is half done.');
                $this->remark($plan->goesIn ? '' : 'Until then, resume no queue that it has paused.');
            }

            return self::FAILURE;
        }

        $source = $input->getArgument('from') . ($queues ? ' (' . implode(', ', $queues) . ')' : '');
        $summary = new MoveReport($mover->tallies, $source, $isDryRun, $input->getOption('watch'));
        $summary->print($output);
        if ($mover->countMoved() > 0) {
            $this->remark($plan->advice());
        }
        $this->mentionFailures($application);

        $wasCutShort = $this->isStopping && (!$input->getOption('watch') || $summary->countOf('left') > 0);

        return $summary->isClean() && !$wasCutShort ? self::SUCCESS : self::FAILURE;
    }

    private function application(string $from): ?Application
    {
        try {
            return $this->checked($from);
        } catch (Exception $e) { // such as for a variable that only another transport needs
            $this->remark("The application cannot be checked: {$e->getMessage()}");

            return null;
        }
    }

    /** The findings stop no move, and change no exit code. */
    private function check(?Application $application): void
    {
        $findings = $application ? (new Check($application, self::SECONDS_FOR_PROBE))->without(Topic::Backlog) : [];
        foreach ($findings as $topic => $finding) {
            if (!$finding->isOk()) {
                $finding->print($this->remarks, $topic);
            }
        }
    }

    /** It follows the report, which would else read as if nothing were left behind. */
    private function mentionFailures(?Application $application): void
    {
        try {
            foreach ($application?->formerFailures() ?? [] as $finding) {
                $finding->print($this->remarks, Topic::Backlog);
            }
        } catch (Exception $e) {
            $this->remark("The failed jobs of the former queue cannot be counted: {$e->getMessage()}");
        }
    }

    /** @param list<string> $chosen the queues to move; empty for all */
    private function mentionPauses(MovePlan $plan, array $chosen): void
    {
        foreach ($plan->routes() as $route) {
            $name = $route->pogod->name;
            if ($chosen !== [] && !in_array($name, $chosen, true)) {
                continue;
            }

            if ($route->pogod->pause->isOfOperator()) {
                $text = "The queue \"$name\" is paused. The pause does not move with its jobs, so they will run.";
                Finding::note($text)->print($this->remarks, Topic::Workers);
            }
            $names = Finding::quoted(array_column($route->pogod->figures()['paused_names'] ?? [], 'name'));
            if ($names !== '') {
                $text = "These names are paused in \"$name\": $names. The pauses stay behind, so their jobs will run.";
                Finding::note($text)->print($this->remarks, Topic::Workers);
            }
        }
    }

    private function move(Mover $mover, bool $watches): void
    {
        $this->stopOnSignals();
        $bar = new ProgressBar($this->remarks, $mover->countWaiting());
        $bar->start();
        try {
            $mover->drain(function (string $remark) use ($mover, $bar): bool {
                $bar->setProgress($mover->countMoved());
                if ($remark !== '' && $remark !== $this->lastRemark) {
                    $this->remarks->writeln(''); // ends the bar's line
                }

                return $this->goesOn($remark);
            });
            $bar->display();
        } finally {
            $this->remarks->writeln('');
        }

        if ($watches && !$this->isStopping) {
            $this->remark('Watching for more jobs. End with Ctrl-C.');
            $this->watch($mover);
            $mover->takeStock();
        } elseif ($this->isStopping) {
            $this->remark('The move was stopped.');
        }
    }

    /** It outlasts a restart of the node or of the other queue. An error in its last pass ends the command. */
    private function watch(Mover $mover): void
    {
        $error = null;
        for (sleep(1); !$this->isStopping; sleep(1)) {
            $before = $mover->countMoved();
            try {
                $mover->pass($this->goesOn(...));
                $error = null;
            } catch (Exception $error) {
                $this->goesOn("Trying again each second: {$error->getMessage()}");
            }

            if ($mover->countMoved() > $before) {
                $this->remark(date('H:i:s') . ' moved ' . ($mover->countMoved() - $before));
            }
        }

        if ($error !== null) {
            throw $error;
        }
    }

    private function goesOn(string $remark): bool
    {
        if ($remark !== $this->lastRemark) {
            $this->remark($remark);
        }

        return !$this->isStopping;
    }

    /** Without pcntl, a signal is a kill. The next move then finishes the chunk. */
    private function stopOnSignals(): void
    {
        if (!function_exists('pcntl_signal')) {
            return;
        }

        pcntl_async_signals(true);
        foreach ([SIGINT, SIGTERM] as $signal) {
            pcntl_signal($signal, function (): void {
                $this->isStopping = true;
            });
        }
    }

    private function remark(string $text): void
    {
        if ($text !== '') {
            $this->lastRemark = $text;
            $this->remarks->writeln(Report::plain($text), OutputInterface::OUTPUT_RAW);
        }
    }
}

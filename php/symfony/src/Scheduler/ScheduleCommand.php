<?php

declare(strict_types=1);

namespace Pogod\Symfony\Scheduler;

use Symfony\Component\Console\Attribute\AsCommand;
use Symfony\Component\Console\Command\Command;
use Symfony\Component\Console\Exception\InvalidOptionException;
use Symfony\Component\Console\Exception\RuntimeException;
use Symfony\Component\Console\Input\ArrayInput;
use Symfony\Component\Console\Input\InputArgument;
use Symfony\Component\Console\Input\InputInterface;
use Symfony\Component\Console\Input\InputOption;
use Symfony\Component\Console\Output\NullOutput;
use Symfony\Component\Console\Output\OutputInterface;
use Symfony\Component\EventDispatcher\EventDispatcherInterface;
use Symfony\Component\Messenger\Event\WorkerMessageFailedEvent;
use Symfony\Component\Messenger\Event\WorkerMessageHandledEvent;
use Symfony\Component\Messenger\Event\WorkerRunningEvent;
use Symfony\Component\Messenger\Event\WorkerStartedEvent;

/**
 * Runs messenger:consume for the schedules, as one long run of a [[schedule]]. It takes no lock, for the cluster starts
 * one run at a time. The run of a later slot waits, and takes over on any node when this one ends or is lost.
 *
 * @internal
 */
#[AsCommand('pogod:schedule', 'Handle the recurring messages, as the command of a [[schedule]]')]
final class ScheduleCommand extends Command
{
    public function __construct(private readonly Run $run, private readonly EventDispatcherInterface $events)
    {
        parent::__construct();
    }

    protected function configure(): void
    {
        $this->addArgument('schedules', InputArgument::IS_ARRAY, 'The names of the schedules, by default all');
        $this->addOption(
            'every',
            null,
            InputOption::VALUE_REQUIRED,
            'Seconds between two runs of the [[schedule]], for a node that cannot keep one running',
            '10',
        );
    }

    protected function execute(InputInterface $input, OutputInterface $output): int
    {
        $every = filter_var($input->getOption('every'), FILTER_VALIDATE_INT, ['options' => ['min_range' => 1]])
            ?: throw new InvalidOptionException('--every must be a whole number of seconds, at least 1.');
        if (getenv('POGO_SCHEDULE') === false) {
            throw new RuntimeException('Only a [[schedule]] of pogod.toml may start this command, '
                . 'or messages could be handled twice. Use `pogod cron run symfony`.');
        }

        $names = $input->getArgument('schedules') ?: $this->run->scheduleNames();
        $reports = $this->run->begin($names, $every);
        if ($names === []) {
            $reports->list();

            return self::SUCCESS;
        }

        $this->events->addListener(WorkerMessageHandledEvent::class, $reports->onHandled(...), 4096);
        $this->events->addListener(WorkerMessageFailedEvent::class, $reports->onFailed(...), 4096);
        $this->events->addListener(WorkerStartedEvent::class, $this->run->onStarted(...), 4096);
        $this->events->addListener(WorkerRunningEvent::class, $this->run->onRunning(...), 4096);
        $consume = new ArrayInput([
            'command' => 'messenger:consume',
            'receivers' => array_map(static fn (int|string $name): string => "scheduler_$name", $names),
            '--sleep' => '0.2',
        ]);
        $consume->setInteractive(false);

        // The command's greeting would fill the node's log.
        // @mago-expect analysis:possible-method-access-on-null a command that runs has an application
        $status = $this->getApplication()->doRun($consume, $output->isVerbose() ? $output : new NullOutput());
        $this->run->close();

        return $status;
    }
}

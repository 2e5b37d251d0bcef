<?php

declare(strict_types=1);

namespace Pogod\Check;

use InvalidArgumentException;
use Pogod\Outbox\Report;
use Symfony\Component\Console\Command\Command;
use Symfony\Component\Console\Input\InputInterface;
use Symfony\Component\Console\Input\InputOption;
use Symfony\Component\Console\Output\OutputInterface;

/**
 * The command pogod:check, for artisan and for bin/console.
 *
 * @internal
 */
abstract class CheckCommand extends Command
{
    /**
     * @param list<string> $former connections or transports that pogod has replaced
     *
     * @throws InvalidArgumentException if one is unknown
     */
    abstract protected function checked(array $former): Application;

    protected function configure(): void
    {
        $list = InputOption::VALUE_REQUIRED | InputOption::VALUE_IS_ARRAY;

        $this->addOption('from', null, $list, 'A connection or transport that pogod has replaced');
        $this->addOption('skip', null, $list, 'Topics to leave out: ' . self::topics());
        $this->addOption('wait', null, InputOption::VALUE_REQUIRED, 'Seconds to wait for a worker', '30');
    }

    protected function execute(InputInterface $input, OutputInterface $output): int
    {
        try {
            $skipped = array_map(self::topic(...), self::names($input->getOption('skip')));
            $application = $this->checked(self::names($input->getOption('from')));
            $check = new Check($application, self::seconds((string) $input->getOption('wait')));
        } catch (InvalidArgumentException $e) {
            $output->writeln(Report::plain($e->getMessage()), OutputInterface::OUTPUT_RAW);

            return self::INVALID;
        }

        $status = self::SUCCESS;
        foreach ($check->without(...$skipped) as $topic => $finding) {
            $finding->print($output, $topic);
            $status = $finding->isProblem() ? self::FAILURE : $status;
        }
        if ($status === self::FAILURE) {
            $output->writeln([
                '',
                'The check has failed. Begin with the first finding. After a change, renew a cached configuration.',
            ]);
        }
        if ($status === self::FAILURE && $check->hasReachedNode()) { // without a node, it fails whatever is skipped
            $output->writeln('If a finding is as you want it, add --skip with its topic.');
        }

        return $status;
    }

    /**
     * @param list<string>|string $given
     *
     * @return list<string>
     */
    private static function names(array|string $given): array
    {
        return preg_split('/[\s,]+/', implode(',', (array) $given), flags: PREG_SPLIT_NO_EMPTY);
    }

    private static function topic(string $name): Topic
    {
        return Topic::tryFrom(strtolower($name))
            ?? throw new InvalidArgumentException("There is no topic \"$name\". --skip takes " . self::topics() . '.');
    }

    private static function topics(): string
    {
        return implode(', ', array_column(Topic::cases(), 'value'));
    }

    private static function seconds(string $given): float
    {
        $range = ['min_range' => 1, 'max_range' => Probe::LONGEST_WAIT];

        return filter_var(rtrim($given, 's'), FILTER_VALIDATE_FLOAT, ['options' => $range])
            ?: throw new InvalidArgumentException('--wait takes seconds, from 1 to ' . Probe::LONGEST_WAIT . '.');
    }
}

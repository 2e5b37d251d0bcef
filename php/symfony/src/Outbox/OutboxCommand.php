<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Exception;
use InvalidArgumentException;
use Pogod\Outbox\Database;
use Pogod\Outbox\Outbox;
use Pogod\Outbox\Report;
use Symfony\Component\Console\Attribute\AsCommand;
use Symfony\Component\Console\Command\Command;
use Symfony\Component\Console\Input\InputArgument;
use Symfony\Component\Console\Input\InputInterface;
use Symfony\Component\Console\Input\InputOption;
use Symfony\Component\Console\Output\ConsoleOutputInterface;
use Symfony\Component\Console\Output\OutputInterface;

/**
 * Shows the outboxes, after the changes that its options ask for. An error in one outbox does not hide the others.
 *
 * @internal
 */
#[AsCommand('pogod:outbox', 'Shows the messages that wait in the outbox')]
final class OutboxCommand extends Command
{
    private OutputInterface $remarks;
    private int $status;

    public function __construct(private readonly ?Stores $stores, private readonly ?Sweeping $sweeping)
    {
        parent::__construct();
    }

    protected function configure(): void
    {
        $this->addArgument('connection', InputArgument::OPTIONAL, 'Only the outbox of this connection');
        $this->addOption('json', null, InputOption::VALUE_NONE, 'Print JSON');
        $this->addOption('setup', null, InputOption::VALUE_NONE, 'Create the table, unless it exists');
        $this->addOption('sweep', null, InputOption::VALUE_NONE, 'Try to push every row now');
        $this->addOption('work', null, InputOption::VALUE_NONE, 'Go on sweeping, until the process is stopped');
        $this->addOption(
            'delete',
            null,
            InputOption::VALUE_REQUIRED | InputOption::VALUE_IS_ARRAY,
            'Delete the row with this id, so that its message is never sent',
        );
    }

    protected function execute(InputInterface $input, OutputInterface $output): int
    {
        $this->remarks = $output instanceof ConsoleOutputInterface ? $output->getErrorOutput() : $output;
        $this->status = self::SUCCESS;

        $stores = $this->attempt(fn (): array => $this->open($input->getArgument('connection'))) ?? [];
        if ($input->getOption('setup')) {
            $this->each($stores, $this->setUp(...));
        }
        if ($input->getOption('delete') && $this->status === self::SUCCESS) {
            $this->attempt(fn () => $this->delete($stores, $input->getOption('delete')));
        }
        if ($input->getOption('sweep') && $this->status === self::SUCCESS) {
            $this->each($stores, static fn (Store $store) => $store->outbox->sweeper->sweepAll());
        }

        $reports = $this->each($stores, static fn (Store $store): Report => Report::of($store->name, $store->outbox));
        $lines = $input->getOption('json')
            ? [json_encode(['outboxes' => $reports], JSON_INVALID_UTF8_SUBSTITUTE | JSON_UNESCAPED_SLASHES)]
            : array_merge(...array_map(static fn (Report $report): array => $report->lines(), $reports));
        $output->writeln($lines, OutputInterface::OUTPUT_RAW);

        if ($input->getOption('work') && $stores !== []) {
            // @mago-expect analysis:possible-method-access-on-null with stores, there is a Sweeping
            $this->sweeping->work($stores);
        }

        return $this->status;
    }

    /** @return list<Store> */
    private function open(?string $connection): array
    {
        if ($this->stores === null) {
            throw new InvalidArgumentException('There is no outbox. Set pogod.outbox to the name of a connection of '
                . 'Doctrine, such as "default", in config/packages/pogod.yaml.');
        }

        $stores = $connection === null ? $this->stores->all : [$this->stores->named($connection)];
        foreach ($stores as $store) {
            $store->takeOver();
        }

        return $stores;
    }

    private function setUp(Store $store): void
    {
        if (Schema::create($store->database->primary())) {
            $this->remark('Created the table ' . Database::TABLE . " of \"$store->name\".");
        }
    }

    /**
     * @param list<Store>  $stores
     * @param list<string> $ids
     */
    private function delete(array $stores, array $ids): void
    {
        foreach (Outbox::deleteRows(array_column($stores, 'outbox'), $ids) as $id) {
            $this->remark("Deleted the row $id.");
        }
    }

    /**
     * @template T
     *
     * @param list<Store>        $stores
     * @param callable(Store): T $work
     *
     * @return list<T> without those that have failed
     */
    private function each(array $stores, callable $work): array
    {
        $results = array_map(fn (Store $store): mixed => $this->attempt(static fn () => $work($store)), $stores);

        return array_values(array_filter($results));
    }

    /** Returns null after an error, which it prints. */
    private function attempt(callable $work): mixed
    {
        try {
            return $work();
        } catch (Exception $e) {
            $this->remark($e->getMessage());
            $this->status = self::FAILURE;

            return null;
        }
    }

    private function remark(string $text): void
    {
        $this->remarks->writeln(Report::plain($text), OutputInterface::OUTPUT_RAW);
    }
}

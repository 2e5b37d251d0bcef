<?php

declare(strict_types=1);

namespace App;

use stdClass;
use Symfony\Component\Console\Attribute\AsCommand;
use Symfony\Component\Console\Command\Command;
use Symfony\Component\Console\Input\InputInterface;
use Symfony\Component\Console\Output\OutputInterface;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\MessageBusInterface;

/** Sends a message, and handles it. */
#[AsCommand('greet')]
final class Greet extends Command
{
    public function __construct(private readonly MessageBusInterface $bus)
    {
        parent::__construct();
    }

    #[AsMessageHandler]
    public function handle(stdClass $message): void
    {
        touch(__DIR__ . '/../var/greeted');
    }

    protected function execute(InputInterface $input, OutputInterface $output): int
    {
        $this->bus->dispatch(new stdClass());

        return self::SUCCESS;
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Console\Events\CommandFinished;
use Illuminate\Console\Events\CommandStarting;
use Illuminate\Foundation\Application;
use Illuminate\Queue\Console\WorkCommand;
use Symfony\Component\Console\Input\ArrayInput;
use Symfony\Component\Console\Input\InputArgument;
use Symfony\Component\Console\Input\InputDefinition;
use Symfony\Component\Console\Output\StreamOutput;

/**
 * The events that artisan raises around queue:work. Monitoring packages begin to watch jobs at the first.
 *
 * @internal
 */
final class CommandEvents
{
    private const NAME = 'queue:work';

    private readonly ArrayInput $input;
    private readonly StreamOutput $output;

    public function __construct(private readonly Application $app, string $connection, string $queue)
    {
        $own = $app->make(WorkCommand::class)->getDefinition();
        $all = new InputDefinition([new InputArgument('command'), ...$own->getArguments(), ...$own->getOptions()]);

        $given = ['command' => self::NAME, 'connection' => $connection, '--queue' => $queue];
        $this->input = new ArrayInput($given, $all);
        $this->output = new StreamOutput(fopen('php://output', 'w'), decorated: false);
    }

    public function starting(): void
    {
        $this->raise(new CommandStarting(self::NAME, $this->input, $this->output));
    }

    public function finished(int $status): void
    {
        $this->raise(new CommandFinished(self::NAME, $this->input, $this->output, $status));
    }

    /** As artisan, not with APP_ENV=testing. */
    private function raise(object $event): void
    {
        if (!$this->app->runningUnitTests()) {
            $this->app['events']->dispatch($event);
        }
    }
}

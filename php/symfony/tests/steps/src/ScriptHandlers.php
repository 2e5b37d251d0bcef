<?php

declare(strict_types=1);

namespace App;

use Pogod\Symfony\Signals;
use Pogod\Symfony\Steps;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\MessageBusInterface;

final class ScriptHandlers
{
    public function __construct(private Steps $steps, private Signals $signals, private MessageBusInterface $bus)
    {
    }

    #[AsMessageHandler(priority: 1)]
    public function before(Script $script): void
    {
        $this->run($script->before);
    }

    #[AsMessageHandler]
    public function main(Script $script): void
    {
        $this->run($script->main);
    }

    #[AsMessageHandler(priority: -1)]
    public function after(Script $script): void
    {
        $this->run($script->after);
    }

    private function run(string $code): void
    {
        [$steps, $signals, $bus] = [$this->steps, $this->signals, $this->bus];
        $note = Ledger::note(...);
        $act = Ledger::act(...);
        $once = fn (string $name) => $steps->step($name, fn () => $note("step $name"));

        eval('namespace App; use Symfony\Component\Messenger\Stamp; ' . $code);
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Symfony\Remote;

use Symfony\Component\Console\Event\ConsoleCommandEvent;

/**
 * Remembers that messenger:consume has begun. Every command calls it, so it needs no service.
 *
 * @internal
 */
final class CommandListener
{
    private ?ConsoleCommandEvent $consume = null;

    public function __invoke(ConsoleCommandEvent $event): void
    {
        if ($event->getCommand()?->getName() === 'messenger:consume') {
            $this->consume = $event;
        }
    }

    /** Returns the command only once, because a handler may start another worker. */
    public function take(): ?ConsoleCommandEvent
    {
        $consume = $this->consume;
        $this->consume = null;

        return $consume;
    }
}

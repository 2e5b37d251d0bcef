<?php

declare(strict_types=1);

namespace App;

use Closure;
use Pogod\Symfony\Steps;
use Pogod\Tests\Workflows\Player;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\MessageBusInterface;

#[AsMessageHandler]
final class PlayedHandler
{
    public function __construct(private Steps $steps, private MessageBusInterface $bus)
    {
    }

    public function __invoke(Played $message): void
    {
        // Messenger 7 has no chains, so a last step sends the next message.
        $plan = $message->plan;
        if ($plan['next'] !== null) {
            $plan['moves'][] = ['do' => 'step', 'fails' => 0, 'sends' => $plan['next']];
        }

        $send = $this->bus->dispatch(...);
        (new Player($plan, Playing::$id, $this->steps, Played::of(...), $send, serve: $send))->play();
    }

    /** Such a message has no route, so it is handled at once. */
    #[AsMessageHandler]
    public function serve(Closure $call): void
    {
        $call($this->steps);
    }
}

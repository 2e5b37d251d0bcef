<?php

declare(strict_types=1);

namespace App;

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
        require_once __DIR__ . '/../Player.php';

        // Messenger 7 has no chains, so a last step sends the next message.
        $plan = $message->plan;
        if ($plan['next'] !== null) {
            $plan['moves'][] = ['do' => 'step', 'fails' => 0, 'sends' => $plan['next']];
        }

        (new Player($plan, Playing::$id, $this->steps, Played::of(...), $this->bus->dispatch(...)))->play();
    }
}

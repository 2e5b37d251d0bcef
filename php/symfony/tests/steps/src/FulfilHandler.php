<?php

declare(strict_types=1);

namespace App;

use DateTimeImmutable;
use Pogod\Symfony\Signals;
use Pogod\Symfony\Steps;
use Symfony\Component\HttpFoundation\Response;
use Symfony\Component\HttpKernel\Attribute\AsController;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\MessageBusInterface;
use Symfony\Component\Routing\Attribute\Route;

#[AsController]
final class FulfilHandler
{
    public function __construct(private Steps $steps, private MessageBusInterface $bus)
    {
    }

    #[AsMessageHandler]
    public function fulfil(Fulfil $message): void
    {
        $charge = $this->steps->step('charge', fn () => 'ch_' . Ledger::note("step charge $message->order"));
        Ledger::act('between', $message->between);
        $this->steps->step('receipt', fn () => $this->send("receipt $charge"));

        if ($by = $this->steps->waitFor('delivered', timeout: new DateTimeImmutable('+14 days'))) {
            $this->steps->sleep('before-review', new DateTimeImmutable('+3 days'));
            $this->steps->step('review', fn () => $this->send("review $by"));
        }
    }

    #[Route('/delivered/{order}')]
    public function delivered(int $order, Signals $signals): Response
    {
        return new Response($signals->toKey('async', "order:$order", 'delivered', 'post')->name);
    }

    private function send(string $name): void
    {
        Ledger::note("step $name");
        $this->bus->dispatch(new Task($name));
    }
}

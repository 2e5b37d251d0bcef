<?php

namespace App;

use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\Exception\RecoverableMessageHandlingException;
use Symfony\Component\Messenger\Exception\StopWorkerException;
use Symfony\Component\Messenger\Exception\UnrecoverableMessageHandlingException;
use Symfony\Component\Messenger\MessageBusInterface;
use Symfony\Component\Messenger\Stamp\DispatchAfterCurrentBusStamp;
use Symfony\Contracts\Service\ResetInterface;

final class Handlers implements ResetInterface
{
    private int $sinceReset = 0;

    public function __construct(private MessageBusInterface $bus)
    {
    }

    public function reset(): void
    {
        $this->sinceReset = 0;
    }

    #[AsMessageHandler]
    public function order(Order $order): string
    {
        $step = $order->steps[Ledger::note("begin $order->name") - 1] ?? end($order->steps);
        foreach (explode(', ', $step) as $action) {
            match ($action) {
                'ok' => null,
                'throw' => throw new \RuntimeException('went wrong', 7),
                'error' => intdiv(1, 0),
                'give up' => throw new UnrecoverableMessageHandlingException('hopeless'),
                'recover' => throw new RecoverableMessageHandlingException('again'),
                'recover later' => throw new RecoverableMessageHandlingException('again', retryDelay: 30),
                'stop' => throw new StopWorkerException(),
                'exit' => exit(0),
                'change' => $order->data .= 'changed',
                'count' => Ledger::note('since reset ' . ++$this->sinceReset),
                'dispatch' => $this->bus->dispatch(new Task('child')),
                'defer' => $this->bus->dispatch(new Task('child'), [new DispatchAfterCurrentBusStamp()]),
            };
        }
        Ledger::note("done $order->name " . urlencode($order->data));

        return 'result';
    }

    #[AsMessageHandler]
    public function audit(Order $order): void
    {
        Ledger::note("audited $order->name");
    }

    #[AsMessageHandler(fromTransport: 'low')]
    public function low(Order $order): void
    {
        Ledger::note("only low $order->name");
    }

    #[AsMessageHandler(bus: 'strict.bus')]
    public function strict(Order $order): void
    {
        Ledger::note("only strict $order->name");
    }

    public function signed(Signed $message): void
    {
        Ledger::note('trusted');
    }

    #[AsMessageHandler]
    public function hold(Gate $gate): void
    {
        touch($gate->file);
        while (file_exists($gate->file)) {
            usleep(5_000);
        }
    }
}

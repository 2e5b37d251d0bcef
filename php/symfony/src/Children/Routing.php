<?php

declare(strict_types=1);

namespace Pogod\Symfony\Children;

use Closure;
use Pogod\Symfony\Messenger\Transport;
use Pogod\Symfony\Messenger\TransportFactory;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\MessageBusInterface;
use Symfony\Component\Messenger\Stamp\ReceivedStamp;
use Symfony\Component\Messenger\Transport\Sender\SendersLocatorInterface;

/**
 * The buses and transports of the application. A child takes the bus of its BusNameStamp, or else the default one.
 *
 * @internal
 */
final class Routing
{
    /**
     * @param Closure(): MessageBusInterface     $buses
     * @param Closure(): SendersLocatorInterface $senders
     * @param Closure(): TransportFactory        $factory
     */
    public function __construct(
        private readonly Closure $buses,
        private readonly Closure $senders,
        private readonly Closure $factory,
    ) {
    }

    /** Says why a message would not become exactly one job of pogod. */
    public function refusalOf(Envelope $envelope): ?string
    {
        $senders = $this->sendersOf($envelope);
        // @mago-expect analysis:possibly-false-argument count() has found one
        if (count($senders) === 1 && $this->isOnPogod((string) key($senders), current($senders))) {
            return null;
        }

        $class = get_debug_type($envelope->getMessage());
        $names = $senders === [] ? 'no transport' : '"' . implode('" and "', array_keys($senders)) . '"';

        return "goes to $names: route $class to exactly one pogod:// transport";
    }

    public function dispatch(Envelope $envelope): void
    {
        ($this->buses)()->dispatch($envelope);
    }

    /** Is dispatch() as if the message's transport were sync://. */
    public function handle(Envelope $envelope): void
    {
        $transport = array_key_first($this->sendersOf($envelope));

        $this->dispatch($transport === null ? $envelope : $envelope->with(new ReceivedStamp((string) $transport)));
    }

    /** @return array<array-key, object> by their names */
    private function sendersOf(Envelope $envelope): array
    {
        return [...($this->senders)()->getSenders($envelope)];
    }

    /** A bundle may have wrapped the transport. */
    private function isOnPogod(string $name, object $sender): bool
    {
        return $sender instanceof Transport || in_array($name, ($this->factory)()->names(), true);
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox\AfterBus;

use Closure;
use Doctrine\ORM\EntityManagerInterface;
use Pogod\Symfony\Messenger\Transport;
use Pogod\Symfony\Outbox\Stores;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;
use Symfony\Component\Messenger\Stamp\DeduplicateStamp;
use Symfony\Component\Messenger\Stamp\DispatchAfterCurrentBusStamp;
use Symfony\Component\Messenger\Transport\Sender\SendersLocatorInterface;
use Throwable;

/**
 * Makes the messages with a DispatchAfterCurrentBusStamp rows of doctrine_transaction, which Messenger would send
 * after its commit. They still go only if the handlers have succeeded, and after the flush.
 *
 * One instance stands before Messenger's own middleware for that stamp, on all buses.
 *
 * @internal
 */
final class Holding implements MiddlewareInterface
{
    private const WARNING = 'its DispatchAfterCurrentBusStamp makes it wait until after the commit. Remove the stamp.';

    /** How many dispatches run within each other. */
    private int $depth = 0;

    /** Set while the handlers of the outermost dispatch run within doctrine_transaction. */
    private ?EntityManagerInterface $manager = null;

    /** Messenger has delayed a message of this dispatch, which later ones must not overtake. */
    private bool $hasPassedOne = false;

    /** @var list<Closure(): Envelope> */
    private array $held = [];

    /** @param Closure(): Stores $stores */
    public function __construct(private readonly Closure $stores, private readonly SendersLocatorInterface $senders)
    {
    }

    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        if ($this->depth === 0) {
            $this->hasPassedOne = false;
        } elseif ($envelope->last(DispatchAfterCurrentBusStamp::class) && $this->hold($envelope, $stack)) {
            return $envelope;
        }

        $heldBefore = count($this->held);
        $this->depth++;
        try {
            return $stack->next()->handle($envelope, $stack);
        } catch (Throwable $e) {
            $this->held = array_slice($this->held, 0, $heldBefore);

            throw $e;
        } finally {
            $this->depth--;
        }
    }

    /**
     * Call it just within doctrine_transaction.
     *
     * @param Closure(): Envelope $handle
     */
    public function aroundHandlers(EntityManagerInterface $manager, Closure $handle): Envelope
    {
        if ($this->depth !== 1 || $this->manager !== null) {
            return $handle();
        }

        $this->manager = $manager;
        try {
            $handled = $handle();
            if ($this->held !== []) {
                $manager->flush();
            }
            while ($send = array_shift($this->held)) {
                $send();
            }

            return $handled;
        } finally {
            $this->manager = null;
            $this->held = [];
        }
    }

    /** False: it is left to Messenger. */
    private function hold(Envelope $envelope, StackInterface $stack): bool
    {
        $store = $this->goesOnlyToPogod($envelope) ? ($this->stores)()->inTransaction() : null;

        // Within the transaction, the locks of DeduplicateStamps could deadlock with those of another.
        $mayHold = !$this->hasPassedOne && !$envelope->last(DeduplicateStamp::class);
        if ($store === null || !$mayHold || $store->connection !== $this->manager?->getConnection()) {
            $store?->tellOfUnprotected(get_debug_type($envelope->getMessage()), self::WARNING);
            $this->hasPassedOne = true;

            return false;
        }

        $plain = $envelope->withoutAll(DispatchAfterCurrentBusStamp::class);
        $this->held[] = static fn (): Envelope => $stack->next()->handle($plain, $stack);

        return true;
    }

    private function goesOnlyToPogod(Envelope $envelope): bool
    {
        $senders = [...$this->senders->getSenders($envelope)];

        return $senders !== [] && array_filter($senders, static fn (object $one) => !$one instanceof Transport) === [];
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Symfony\Children;

use LogicException;
use Pogod\Children\Dispatcher;
use Pogod\Scopes\StepScope;
use Pogod\Symfony\Reports\HandlerReport;
use Pogod\Symfony\Stamp\UniqueKeyStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\HandlerFailedException;
use Symfony\Component\Messenger\Message\DefaultStampsProviderInterface;
use Symfony\Component\Messenger\Stamp\DeduplicateStamp;
use Symfony\Component\Messenger\Stamp\ReceivedStamp;
use Symfony\Component\Messenger\Stamp\SentStamp;

/**
 * A child is a message, or an Envelope.
 *
 * @internal
 */
final class MessageDispatcher implements Dispatcher
{
    /**
     * @param Routing|null $routing  null in a unit test
     * @param bool         $isQueued false if the children run at once, so that any transport will do
     */
    public function __construct(private readonly ?Routing $routing, private readonly bool $isQueued)
    {
    }

    public function refusalOf(mixed $child): ?string
    {
        if (!is_object($child)) {
            return 'must be a message or an Envelope, and is ' . get_debug_type($child);
        }

        $envelope = $this->wrap($child);
        if ($envelope->last(DeduplicateStamp::class)) {
            return 'has a DeduplicateStamp, whose lock could drop it: use a UniqueKeyStamp';
        }
        if ($envelope->last(UniqueKeyStamp::class)?->onDuplicate !== null) {
            return 'has a UniqueKeyStamp with onDuplicate, but its parent needs the result of this very message';
        }
        if ($envelope->last(ReceivedStamp::class)) {
            return 'was received from a transport: put its message into a new Envelope';
        }
        if ($envelope->last(SentStamp::class)) {
            return 'was sent already: give the message itself, without dispatch()';
        }

        return $this->isQueued ? $this->routing()->refusalOf($envelope) : null;
    }

    public function push(mixed $child, StepScope $step): void
    {
        $this->routing()->dispatch($this->wrap($child));
    }

    public function run(mixed $child): mixed
    {
        $stamp = new HandlerReport(log: HandlerReport::currentLog());
        try {
            $this->routing()->handle($this->wrap($child)->with($stamp));
        } catch (HandlerFailedException $e) {
            throw $e->getPrevious() ?? $e;
        }

        return $stamp->report->result();
    }

    public function open(mixed $kept): mixed
    {
        return $kept;
    }

    /** The bus would add the default stamps only after the checks. */
    private function wrap(object $child): Envelope
    {
        $envelope = Envelope::wrap($child, [new ChildStamp($this->isQueued)]);
        $message = $envelope->getMessage();
        foreach ($message instanceof DefaultStampsProviderInterface ? $message->getDefaultStamps() : [] as $stamp) {
            $envelope = $envelope->last($stamp::class) ? $envelope : $envelope->with($stamp);
        }

        return $envelope;
    }

    private function routing(): Routing
    {
        return $this->routing ?? throw new LogicException(
            'new Steps() has no bus for children: use the service, or a Fake with runChildrenWith()',
        );
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Client;
use Pogod\Node\LastRestore;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;
use Symfony\Component\Messenger\Stamp\DeduplicateStamp;
use Symfony\Component\Messenger\Stamp\ReceivedStamp;

/**
 * Wraps Messenger's middleware for DeduplicateStamps. A restore may have lost a message whose lock stays, and only its
 * owner can free a lock of Symfony. So new messages get other keys for as long as such a lock may last.
 *
 * @internal
 */
final class DeduplicateSinceRestore implements MiddlewareInterface
{
    public function __construct(private readonly MiddlewareInterface $stock, private readonly Client $client)
    {
    }

    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        $stamp = $envelope->last(ReceivedStamp::class) ? null : $envelope->last(DeduplicateStamp::class);
        $restored = $stamp ? LastRestore::at($this->client->node()) : 0;

        if ($stamp && $restored > 0 && microtime(true) < $restored / 1000 + ($stamp->getTtl() ?? INF)) {
            $key = preg_replace('/@restored-\d+$/D', '', (string) $stamp->getKey()) . "@restored-$restored";
            // @mago-expect analysis:too-many-arguments,non-existent-method Symfony has this stamp from 7.3 on
            $renamed = new DeduplicateStamp($key, $stamp->getTtl(), $stamp->onlyDeduplicateInQueue());
            $envelope = $envelope->withoutAll(DeduplicateStamp::class)->with($renamed);
        }

        return $this->stock->handle($envelope, $stack);
    }
}

<?php

declare(strict_types=1);

namespace App;

use Pogod\Tests\Workflows\Player;
use Symfony\Component\EventDispatcher\Attribute\AsEventListener;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Event\WorkerMessageFailedEvent;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;
use Symfony\Component\Messenger\Stamp\ReceivedStamp;
use Symfony\Component\Messenger\Stamp\TransportMessageIdStamp;

/** Skips the messages whose plans say so, and notes failures. */
final class Playing implements MiddlewareInterface
{
    /** Of the job whose message is handled. */
    public static string $id;

    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        if ($envelope->last(ReceivedStamp::class)) {
            require_once __DIR__ . '/../Player.php';

            self::$id = $envelope->last(TransportMessageIdStamp::class)->getId();
            if (Player::isSkipped($envelope->getMessage()->plan, self::$id)) {
                return $envelope;
            }
        }

        return $stack->next()->handle($envelope, $stack);
    }

    #[AsEventListener]
    public function noteFailure(WorkerMessageFailedEvent $event): void
    {
        require_once __DIR__ . '/../Player.php';

        $envelope = $event->getEnvelope();
        if (!$event->willRetry() && $event->getReceiverName() !== 'failed') {
            $id = $envelope->last(TransportMessageIdStamp::class)->getId();
            Player::note('failed', $envelope->getMessage()->plan['path'], $id);
        }
    }
}

<?php

// What the bundle uses of later versions than Symfony 6.4. Only Mago reads this.

// phpcs:disable PSR1.Classes.ClassDeclaration.MultipleClasses

declare(strict_types=1);

namespace Symfony\Component\Messenger\Stamp {
    final class DeduplicateStamp implements StampInterface
    {
        public function getKey(): \Symfony\Component\Lock\Key
        {
        }

        public function getTtl(): ?float
        {
        }
    }
}

namespace Symfony\Component\Messenger\Message {
    interface DefaultStampsProviderInterface
    {
        /** @return list<\Symfony\Component\Messenger\Stamp\StampInterface> */
        public function getDefaultStamps(): array;
    }
}

namespace Symfony\Component\Messenger\Transport\Receiver {
    interface KeepaliveReceiverInterface extends ReceiverInterface
    {
        public function keepalive(\Symfony\Component\Messenger\Envelope $envelope, ?int $seconds = null): void;
    }
}

namespace Symfony\Component\RateLimiter {
    interface RateLimiterFactoryInterface
    {
        public function create(?string $key = null): LimiterInterface;
    }
}

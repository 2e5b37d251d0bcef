<?php

// What the Laravel package uses of packages that an application may have, and Debian has not. Only Mago reads this.

// phpcs:disable PSR1.Classes.ClassDeclaration.MultipleClasses

declare(strict_types=1);

namespace Laravel\Pulse {
    class Pulse
    {
        public function filter(callable $filter): self
        {
        }
    }
}

namespace Laravel\Telescope {
    class Telescope
    {
        public static function filterBatch(\Closure $callback): static
        {
        }
    }
}

namespace Mockery {
    interface LegacyMockInterface
    {
    }
}

<?php

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Pogod\Symfony\Worker;

require __DIR__ . '/autoload.php';

exit((new Worker(new Kernel()))->run());

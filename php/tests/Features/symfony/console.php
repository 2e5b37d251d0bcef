<?php

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Symfony\Bundle\FrameworkBundle\Console\Application;

require __DIR__ . '/autoload.php';

exit((new Application(new Kernel()))->run());

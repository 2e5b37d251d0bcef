<?php

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Symfony\Component\HttpFoundation\Request;

require __DIR__ . '/autoload.php';

(new Kernel())->handle(Request::createFromGlobals())->send();

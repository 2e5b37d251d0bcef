<?php

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Illuminate\Contracts\Http\Kernel;
use Illuminate\Http\Request;

$app = require __DIR__ . '/bootstrap/app.php';
$app['router']->get('/', fn (): string => 'served');
$app['router']->get('/dispatch', fn (): string => dispatch(new Job(text())) ? 'served' : '');

$app->make(Kernel::class)->handle(Request::capture())->send();

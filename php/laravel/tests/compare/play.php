<?php

// Plays all scenarios in the application around it. The argument is the command that starts the workers.

declare(strict_types=1);

require 'vendor/autoload.php';

(require 'bootstrap/app.php')->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();

(new App\Compare\Stage($argv[1]))->playAll();

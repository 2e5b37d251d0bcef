<?php

use Pogod\Symfony\Tests\Support\Project;

return array_merge(
    require __DIR__ . '/scenarios/sending.php',
    require __DIR__ . '/scenarios/failures.php',
    Project::hasSymfony7() ? require __DIR__ . '/scenarios/symfony7.php' : [],
    require __DIR__ . '/scenarios/worker.php',
);

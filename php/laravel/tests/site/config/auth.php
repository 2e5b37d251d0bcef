<?php

declare(strict_types=1);

return ['defaults' => ['guard' => 'site'], 'guards' => ['site' => ['driver' => 'site']]];

<?php

declare(strict_types=1);

pogo_websocket_publish('shop', 'news', 'done', json_encode(implode('|', $argv)));
